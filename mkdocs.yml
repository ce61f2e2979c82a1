site_name: Jetbridge
site_description: Gets a GPU, or any PCI device, into a virtual machine.
strict: true
theme:
  name: readthedocs
  highlightjs: false
markdown_extensions:
  - toc: {permalink: true}
hooks: [scripts/mkdocs_hooks.py]
validation:
  omitted_files: warn
  unrecognized_links: warn
  anchors: warn
nav:
  - index.md
  - Tutorials:
      - tutorials/simulated-fleet.md
      - tutorials/gpu-machine.md
  - How-to guides:
      - how-to/console.md
      - how-to/consoles.md
      - how-to/vgpus.md
      - how-to/accelerators.md
      - how-to/sriov-ports.md
      - how-to/resize-and-move.md
      - how-to/share-gpus.md
      - how-to/bad-devices.md
      - how-to/drain-a-host.md
      - how-to/authentication.md
      - how-to/limits.md
      - how-to/monitoring.md
      - how-to/snapshots.md
      - how-to/backup.md
      - how-to/recover-a-disk.md
      - how-to/full-disk.md
      - how-to/rename-or-replace-a-host.md
      - how-to/upgrade.md
      - how-to/database.md
      - how-to/separate-services.md
      - how-to/rabbitmq.md
      - how-to/openstack.md
  - Problems:
      - how-to/diagnose.md
      - troubleshooting.md
      - how-to/trace-a-request.md
  - Concepts:
      - concepts/pipeline.md
      - concepts/models.md
      - concepts/alias-passthrough.md
      - concepts/pci-in-placement.md
      - concepts/vgpu.md
      - concepts/cyborg.md
      - concepts/devices.md
      - concepts/gpu-hosts.md
      - concepts/guests.md
      - concepts/numa.md
      - concepts/networking.md
      - concepts/scheduling.md
      - concepts/placement.md
      - concepts/journeys.md
      - concepts/security.md
  - Reference:
      - reference/hosts.md
      - reference/commands.md
      - reference/configuration.md
      - reference/options.md
      - reference/flavor-keys.md
      - reference/fleet-file.md
      - reference/limits.md
      - reference/policy.md
      - reference/errors.md
      - reference/database.md
      - reference/performance.md
      - reference/glossary.md
  - Development:
      - architecture.md
      - development/tests.md
      - development/lab.md
