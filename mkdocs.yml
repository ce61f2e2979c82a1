site_name: Jetbridge
site_description: Gets a GPU, or any PCI device, into a virtual machine.
strict: true
theme:
  name: readthedocs
  highlightjs: false
markdown_extensions:
  - toc: {permalink: true}
validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn
