- name: Manual
  href: ../../docs/
  topicHref: ../../docs/README.md
- name: API
  href: ../../artifacts/api/
  topicUid: TaskSwarm
- name: Changelog
  href: ../../CHANGELOG.md
