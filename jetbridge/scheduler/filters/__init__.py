"""Host filters. Each refusal carries a reason."""
