"""What the system tests share: clouds, people, fleets and checks."""
