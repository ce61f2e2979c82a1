"""The Placement client, the embedded Placement, and pure builders for provider trees and request groups."""
