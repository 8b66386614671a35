# Sourced by edge.sh and origin.sh: unpacks an image as container engines do.
# shellcheck shell=bash disable=SC2154

# unpack_image NAME: checks the archive in both formats and unpacks it to $work/image.
unpack_image() {
	local archive=$cache/dist/$1_${new}_$arch.oci.tar format layer
	for format in oci-archive docker-archive; do
		rm -rf "$work/copied"
		skopeo --insecure-policy copy --quiet "$format:$archive" "dir:$work/copied" || fail "skopeo cannot read $archive as $format"
		skopeo inspect --config "$format:$archive" >"$work/$format.json"
	done
	cmp "$work/oci-archive.json" "$work/docker-archive.json" || fail "the two formats differ"
	grep -q '"User": *"65532:65532"' "$work/oci-archive.json" || fail "the image runs as root"
	rm -rf "$work/image" "$work/copied"
	skopeo --insecure-policy copy --quiet "oci-archive:$archive" "dir:$work/copied"
	mkdir -p "$work/image"
	for layer in $(grep -o '"digest":"sha256:[0-9a-f]*"' "$work/copied/manifest.json" | cut -d: -f3 | tr -d '"' | tail -n +2); do
		tar -xzf "$work/copied/$layer" -C "$work/image"
	done
	rm -rf "$work/copied"
}

# contained runs a command in the image with the restrictions of Docker's defaults: no capabilities,
# its system call filter, no new namespaces.
contained=("$work/container" -user 65532 -data "$work/data" "$work/image")

# serve COMMAND... starts a command in the image; halt ends it. $served is its process.
serve() {
	"${contained[@]}" "$@" >"$work/out" 2>"$work/log" &
	container=$!
	await 180 "the container" eval 'served=$(pgrep -P $container)'
}

prepare_container() {
	go build -o "$work/container" ./test/media/sandbox/container
	mkdir -p "$work/data"
	chmod 755 "$work" "$work/data"
}
