- name: Manual
  href: ../../docs/toc.yml
  topicHref: ../../docs/README.md
- name: API
  href: ../../artifacts/api/toc.yml
  topicUid: TaskSwarm
- name: Changelog
  href: ../../CHANGELOG.md
