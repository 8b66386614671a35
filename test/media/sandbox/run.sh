#!/usr/bin/env bash
# Tests hostile input to ffmpeg with user namespaces, and in containers like Docker's, which
# forbid them: as root and as another user, with each release of ffmpeg. Then an origin
# transcodes a small film in a container. Needs root. ROOTS lists Debian releases or
# directories with a root file system; "/" is this machine's. QUICK=yes tests only in
# containers, because the unit tests cover the rest.
set -euo pipefail
cd "$(dirname "$0")/../../.."
[ "$(id -u)" -eq 0 ] || { echo "sandbox: needs root to make containers" >&2; exit 1; }

roots=${ROOTS:-bookworm trixie sid}
# Tests by package. For origin/media/probe only hostile input, because clips differ between
# ffmpeg releases.
declare -A run=([sandbox]="" [probe]="TestHostileUploadsAreRefusedWithAReason|TestContainers/only_the_uploaded_file_is_opened")
if [ -n "${QUICK:-}" ]; then
	run=([sandbox]="TestCompromisedToolCannotHarmTheMachine|TestRunHasNoNetwork"
		[probe]="TestHostileUploadsAreRefusedWithAReason/in_the_sandbox")
fi
failed=0
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
go build -o "$work/container" ./test/media/sandbox/container
go test -c -o "$work/" ./origin/media/sandbox ./origin/media/probe
for tests in sandbox probe; do
	for name in ${run[$tests]//|/ }; do
		[ -n "$("$work/$tests.test" -test.list "^${name%/*}\$")" ] || { echo "sandbox: origin/media/$tests has no $name" >&2; exit 1; }
	done
done

# say NAME COMMAND...: prints the result, and the output if the command failed.
say() {
	local name=$1 start=$SECONDS
	shift
	if "$@" >"$work/said" 2>&1; then
		printf '%-44s ok      %3d s\n' "$name" $((SECONDS - start))
	else
		printf '%-44s FAILED  %3d s\n' "$name" $((SECONDS - start))
		cat "$work/said"
		failed=1
	fi
	grep -ho '"isolation":"[^"]*"' "$work/said" || true
}

container() { # ROOT USER COMMAND...
	local root=$1 user=$2
	shift 2
	mkdir -p "$work/$user"
	chown "$user" "$work/$user"
	"$work/container" -user "$user" -data "$work" "$root" "$@"
}

if [ -z "${QUICK:-}" ]; then
	for tests in sandbox probe; do
		say "user namespaces, origin/media/$tests" "$work/$tests.test" -test.timeout 10m -test.run "${run[$tests]}"
	done
fi
for name in $roots; do
	root=$name
	if [[ $name != /* ]]; then
		root=test/artifacts/root/$name
		test/harness/rootfs/make.sh "$name" "$root" ffmpeg bubblewrap
	fi
	version=$(chroot "$root" /usr/bin/ffmpeg -version | awk 'NR == 1 { print $3 }')
	for user in 0 1000; do
		for tests in sandbox probe; do
			say "container, ffmpeg ${version%%-*}, user $user, $tests" container "$root" "$user" "/mnt/$tests.test" -test.timeout 10m -test.run "${run[$tests]}"
		done
	done
done

cp bin/streamgate bin/streamgate-devchain test/media/sandbox/origin.sh "$work/"
ffmpeg -v error -f lavfi -i testsrc2=s=160x90:r=25:d=4 -f lavfi -i sine=d=4 -c:v libx264 -c:a aac "$work/film.mp4"
for user in 0 1000; do
	say "container, a whole cluster, user $user" container "$root" "$user" /mnt/origin.sh
done
exit $failed
