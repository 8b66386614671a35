package admission

import "testing"

func TestChainsOfAWatcherTakePrecedence(t *testing.T) {
	first := chainsDate(0, false)
	edited, watcher := chainsDate(first, false), chainsDate(0, true)
	if first <= 0 || edited <= first || watcher <= edited || chainsDate(watcher, false) > watcher {
		t.Errorf("dates: %d at first, %d after an edit, %d of a watcher, %d after that", first, edited, watcher, chainsDate(watcher, false))
	}
}
