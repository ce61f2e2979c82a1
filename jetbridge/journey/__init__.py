"""Traces requests across services. No other package imports OpenTelemetry."""
