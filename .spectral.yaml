extends: [['spectral:oas', all]]
rules:
  # The service is self-hosted, so the document has no contact to list.
  contact-properties: off
overrides:
  # Clients generated from release 0.3.0 use this schema's name, although every route now returns an extension of it.
  - files: ['openapi/openapi.yaml#/components/schemas/ProposedChangesDto']
    rules:
      oas3-unused-component: off
