name: A real server does otherwise
description: Redis or Valkey behaves differently from the simulation.
body:
  - type: markdown
    attributes:
      value: Known differences are listed in `docs/reference/differences.md`.
  - type: textarea
    id: link
    attributes:
      label: The run's link
      description: Pause where it goes wrong, then choose Share and Copy link. The link contains your commands, with any passwords in them.
    validations:
      required: true
  - type: input
    id: server
    attributes:
      label: The real server's version
      description: The output of `redis-server --version` or `valkey-server --version`.
    validations:
      required: true
  - type: textarea
    id: expected
    attributes:
      label: What the real server does
      description: Paste its replies or log lines, and any settings that differ from the defaults.
      render: text
    validations:
      required: true
