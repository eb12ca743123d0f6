# The script `book` adds the hooks and the footer, and pages.py the table of contents.
site_name: Octet
use_directory_urls: false
theme:
  name: material
  font: false  # avoids loading fonts from the network
  logo: icon.svg
  favicon: icon.svg
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: material/weather-night, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: material/weather-sunny, name: Switch to light mode}
  features: [navigation.footer, navigation.top, search.highlight]
extra_css: [book.css, experiment.css]
extra_javascript: [book.js]
markdown_extensions:
  - md_in_html
  - sane_lists
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}  # as on GitHub
