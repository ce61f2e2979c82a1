# Pattern of test ids: the reason for leaving them out.
'(?i:volume|bfv)': There are no volumes.
'(?i:floating)': The deprecated proxy for floating IPs is not served.
'(?i:security_?group|secgroup)': The embedded networks have no security groups, and the deprecated proxy is not served.
