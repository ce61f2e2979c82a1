"""Volumes: the embedded Block Storage service and the Cinder client."""
