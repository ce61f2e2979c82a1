"""Tables, migrations and queries. No other package writes SQL."""
