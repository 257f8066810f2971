// Stub for the style sheets that components import.
