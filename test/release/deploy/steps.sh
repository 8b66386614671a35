# Sourced by follow.sh: what an operator does who reads docs/deploy.md, up to the upgrade.
# shellcheck shell=bash disable=SC2154
watch=https://watch.video.example.org

install=$(block '1. Install' 2)
for n in 1 2 3; do
	cp "$first_deb" "$next_deb" "$top/$n/root/root/"
	on $n "$install" >/dev/null
	cp "$shared/city.mmdb" "$top/$n/root/var/lib/streamgate/"
done
ok "1. installed"

on 1 "$(block '2. Make the cluster' 1)" >"$top/init"
ok "2. the cluster is made"

ds=$(grep -o 'video.example.org\..* DS .*' "$top/init") || { cat "$top/init"; fail "cluster init printed no DS record"; }
manage_domain "$(block '3. Delegate the domain' 1 -e "s/^video.example.org\. *DS .*/$ds/")"
start=$SECONDS
kill -HUP "${resolver_pids[@]}"
trusted() { ip netns exec "viewer-$1" curl --silent --fail --max-time 10 --cacert "$roots" "$2/readyz"; }
await 600 "the origin's certificate" trusted 1 https://origin-1.video.example.org:7443
ok "3. delegated; the origin had its certificate after $((SECONDS - start)) s"

start=$SECONDS
on 1 "$(block '4. Add the edges' 1)" >"$top/invited"
mapfile -t codes < <(grep -o 'sgjoin[^ ]*' "$top/invited")
[ ${#codes[@]} = 2 ] || { cat "$top/invited"; fail "want two codes"; }
for n in 2 3; do on $n "$(block '4. Add the edges' 2 -e "s/sgjoin…/${codes[$((n - 2))]}/")" >"$top/joined-$n"; done
for n in 1 2; do await 300 "the certificate of edge-$n" trusted $n "https://edge-$n.video.example.org"; done
ok "4. the edges have joined, with certificates after $((SECONDS - start)) s"

nodes=('' origin-1 edge-1 edge-2) # of the machines
is_ready() { on 1 "streamgate cluster members" | grep -qE "^$1 .* ready .* $2 "; } # NODE RELEASE
for n in 1 2 3; do await 60 "${nodes[$n]}" is_ready "${nodes[$n]}" "$first_version"; done
on 1 "$(block '5. Check' 1)" >"$top/checked"
sed 's/^/     /' "$top/checked"
# nearest NAMESPACE: the address that browsers try first
nearest() { ip netns exec "$1" dig +short "$watch_host" HTTPS | sort -n | sed -n '1s/.*ipv4hint=\([0-9.]*\).*/\1/p'; }
watch_host=${watch#https://}
[ "$(nearest viewer-1)" = "$(address 2)" ] || fail "a viewer near Frankfurt gets $(nearest viewer-1)"
[ "$(nearest viewer-2)" = "$(address 3)" ] || fail "a viewer near Virginia gets $(nearest viewer-2)"
ok "5. all nodes are ready; each viewer's resolver answers with the nearest edge"

cp "$shared/film.mp4" "$top/1/root/root/"
on 1 "$(block '6. Publish a video' 1 -e '/^streamgate video publish/d')" >"$top/uploaded"
video=$(awk 'NR == 1 { print $1 }' "$top/uploaded")
on 1 "$(block '6. Publish a video' 1 -e '/^streamgate video publish/!d' -e "s/VIDEO/$video/")" >"$top/published"
for n in 1 2; do
	ip netns exec viewer-$n curl --silent --fail --cacert "$roots" "$watch/watch/$video" >"$top/watch" || fail "viewer $n cannot open $watch/watch/$video"
	CA=$roots ip netns exec viewer-$n bash test/release/packages/viewer.sh $watch "$video" "$top/viewer-$n" &
	await 60 "viewer $n" grep -qs "^[5-9] https://edge-$n.video.example.org" "$top/viewer-$n/played"
done
ok "6. published; a viewer in each region plays it from the nearest edge"
