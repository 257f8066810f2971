extends: [['spectral:oas', all]]
rules:
  # The service is self-hosted, so the document has no contact to list.
  contact-properties: off
