# The messages between nodes (streamgate/v1) and the creators' API (streamgate/api/v1). `proto/check.sh`
# lints both, compares them with the last release, and proves that what is generated from them is fresh.
version: v2
modules:
  - path: .
    excludes:
      - third_party
  # Options such as google.api.http. tools.sh fetches them.
  - path: third_party
lint:
  use:
    - STANDARD
  ignore_only:
    # REST answers with the resource itself, so the calls do, too.
    RPC_REQUEST_RESPONSE_UNIQUE:
      - streamgate/api
    RPC_RESPONSE_STANDARD_NAME:
      - streamgate/api
breaking:
  use:
    - PACKAGE
    - WIRE_JSON
  ignore_only:
    # Nodes may stop sending a field. Its number and name stay reserved.
    FIELD_NO_DELETE:
      - streamgate/v1
    # What only served releases before 0.6 is gone. Delete these lines when released.binpb.gz is that of 0.7.
    PACKAGE_MESSAGE_NO_DELETE:
      - streamgate/api/v1/cluster.proto
      - streamgate/v1/operate.proto
      - streamgate/v1/steering.proto
    RPC_NO_DELETE:
      - streamgate/api/v1/cluster.proto
