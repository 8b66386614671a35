# An origin and an edge on one machine. docs/containers.md explains how to use it.
#
#   VERSION     tag of the images
#   ORIGIN_URL  where creators reach the origin
#   EDGE_URL    where viewers reach the edge; its host must differ from the origin's
name: streamgate

services:
  origin:
    image: &origin-image streamgate-origin:${VERSION:?set it to the tag of the images, such as 0.7.0}
    # The first start creates the cluster, and later ones run it.
    command: [cluster, init, --serve, --data, /var/lib/streamgate, --advertise, origin, --public-url, "${ORIGIN_URL:-https://localhost:7443}"]
    environment: &api # for commands such as `docker compose exec origin streamgate video list`
      STREAMGATE_SERVER: https://localhost:7443
      STREAMGATE_CA: /var/lib/streamgate/secrets/ca.pem
      STREAMGATE_TOKEN_FILE: /var/lib/streamgate/secrets/admin.token
    ports: ["7443:7443"]
    volumes: ["origin:/var/lib/streamgate"]
    healthcheck:
      test: [CMD, streamgate, cluster, members]
      interval: 5s
      start_period: 60s
    restart: unless-stopped
    stop_grace_period: 30s

  # Writes the code with which the edge joins, and exits. An edge that has joined ignores it.
  invite:
    image: *origin-image
    command: [cluster, invite, --roles, edge, --region, local, --ttl, 10m, --code-file, /etc/streamgate/code]
    environment: *api
    network_mode: service:origin
    # A new volume takes its owner from the image, in which /etc/streamgate belongs to the nodes' user.
    volumes: ["origin:/var/lib/streamgate:ro", "invitation:/etc/streamgate"]
    depends_on:
      origin: {condition: service_healthy}

  edge:
    image: streamgate-edge:${VERSION}
    command: [join, --serve, --data, /var/lib/streamgate, --code-file, /etc/streamgate/code, --advertise, edge, --public-url, "${EDGE_URL:-https://edge.localhost:8443}"]
    environment:
      STREAMGATE_EDGE_ADDR: ":8443"
      STREAMGATE_EDGE_DISK_BYTES: 4GiB
    ports: ["8443:8443/tcp", "8443:8443/udp"]
    volumes: ["edge:/var/lib/streamgate", "invitation:/etc/streamgate:ro"]
    depends_on:
      invite: {condition: service_completed_successfully}
    restart: unless-stopped
    stop_grace_period: 30s

volumes:
  origin: # the videos and the cluster's keys
  edge:
  invitation:
