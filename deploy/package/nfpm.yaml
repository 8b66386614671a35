# The .deb and .rpm. build.sh sets the variables.
name: streamgate
arch: ${ARCH}
version: ${VERSION}
version_schema: none
release: "1"
section: video
priority: optional
maintainer: StreamGate <packages@streamgate.example>
description: |
  Token-gated video that stops when the token moves
  A node of a StreamGate cluster: an origin that packages videos, an edge that
  serves them to viewers over HTTP/3, a watcher of the chain, a DNS server, or
  all of them. Start with "streamgate setup DOMAIN".
license: Apache-2.0

contents:
  - {expand: true, src: "${BUILD}/streamgate", dst: /usr/bin/streamgate, file_info: {mode: 0755}}
  - {src: deploy/systemd/streamgate.service, dst: /usr/lib/systemd/system/streamgate.service, file_info: {mode: 0644}}
  - {src: deploy/systemd/streamgate-bbr.service, dst: /usr/lib/systemd/system/streamgate-bbr.service, file_info: {mode: 0644}}
  - {src: deploy/systemd/sysctl.conf, dst: /usr/lib/sysctl.d/20-streamgate.conf, file_info: {mode: 0644}}
  - {expand: true, src: "${BUILD}/completion/streamgate.bash", dst: /usr/share/bash-completion/completions/streamgate, file_info: {mode: 0644}}
  - {expand: true, src: "${BUILD}/completion/streamgate.fish", dst: /usr/share/fish/vendor_completions.d/streamgate.fish, file_info: {mode: 0644}}
  - {expand: true, src: "${BUILD}/completion/_streamgate", dst: /usr/share/zsh/vendor-completions/_streamgate, packager: deb, file_info: {mode: 0644}}
  - {expand: true, src: "${BUILD}/completion/_streamgate", dst: /usr/share/zsh/site-functions/_streamgate, packager: rpm, file_info: {mode: 0644}}
  - {src: LICENSE, dst: /usr/share/doc/streamgate/copyright, file_info: {mode: 0644}}
  - {src: "deploy/examples/*.yaml", dst: /usr/share/doc/streamgate/examples/, file_info: {mode: 0644}}
  - {src: "docs/*.md", dst: /usr/share/doc/streamgate/docs/, file_info: {mode: 0644}}
  - {src: "docs/runbooks/*.md", dst: /usr/share/doc/streamgate/docs/runbooks/, file_info: {mode: 0644}}

scripts:
  postinstall: deploy/package/scripts/postinstall.sh
  preremove: deploy/package/scripts/preremove.sh
  postremove: deploy/package/scripts/postremove.sh

overrides:
  deb:
    depends: [passwd, ca-certificates]
    # Origins need ffmpeg; edges, watchers and DNS servers do not.
    recommends: [ffmpeg]
    suggests: [bubblewrap]
  rpm:
    depends: [shadow-utils, ca-certificates]
    # Distributions call it ffmpeg or ffmpeg-free.
    recommends: [/usr/bin/ffmpeg]
    suggests: [bubblewrap]
deb:
  compression: zstd
rpm:
  compression: zstd
