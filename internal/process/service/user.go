package service

import (
	"cmp"
	"fmt"
	"os"
	"os/user"
	"runtime"
	"strconv"
	"syscall"

	"golang.org/x/sys/unix"
)

// User is the account that a node runs as.
type User struct {
	Name     string // its number, if it has no name
	UID, GID int
	groups   []int
}

// user returns the service's user, and false if the machine has none.
func (u Unit) user() (User, bool) {
	if u == nil {
		return lookUp(Name)
	}

	account, found := lookUp(cmp.Or(u.value("User"), "root"))
	for _, name := range append(u.list("Group"), u.list("SupplementaryGroups")...) {
		if group, err := user.LookupGroup(name); err == nil {
			name = group.Gid
		}
		account.addGroup(name)
	}
	return account, found
}

// lookUp finds a user by name or number.
func lookUp(name string) (User, bool) {
	entry, err := user.Lookup(name)
	if err != nil {
		entry, err = user.LookupId(name)
	}
	if err != nil {
		return User{}, false
	}

	u := User{Name: entry.Username}
	u.UID, _ = strconv.Atoi(entry.Uid) // always numbers on Linux
	u.GID, _ = strconv.Atoi(entry.Gid)
	groups, _ := entry.GroupIds() // an image may have no /etc/group
	for _, id := range groups {
		u.addGroup(id)
	}
	return u, true
}

// Group returns the name or the number of the user's group.
func (u User) Group() string {
	id := strconv.Itoa(u.GID)
	if group, err := user.LookupGroupId(id); err == nil {
		return group.Name
	}
	return id
}

func (u *User) addGroup(id string) {
	if gid, err := strconv.Atoi(id); err == nil {
		u.groups = append(u.groups, gid)
	}
}

func userWithID(uid, gid int) User {
	if u, found := lookUp(strconv.Itoa(uid)); found {
		return u
	}
	return User{Name: strconv.Itoa(uid), UID: uid, GID: gid}
}

// Owner returns the owner of a file, or root if it cannot be found.
func Owner(path string) User {
	var st syscall.Stat_t
	_ = syscall.Stat(path, &st) // leaves the ids at 0
	return userWithID(int(st.Uid), int(st.Gid))
}

// asRealUser calls fn on a thread whose real ids are the user's. There, access(2) answers for the user, including groups
// and ACLs, while all other calls keep root's rights.
func (u User) asRealUser(fn func()) error {
	if u.UID == os.Geteuid() {
		fn()
		return nil
	}
	groups, err := os.Getgroups()
	if err != nil {
		return err
	}
	self := User{UID: os.Getuid(), GID: os.Getgid(), groups: groups}

	runtime.LockOSThread()
	defer runtime.UnlockOSThread()
	if err := u.setRealIDs(); err != nil {
		_ = self.setRealIDs() // undoes the steps that were allowed
		return fmt.Errorf("cannot check as the user %s: %w", u.Name, err)
	}
	fn()
	return self.setRealIDs()
}

// setRealIDs changes only this thread, unlike the functions of package syscall.
func (u User) setRealIDs() error {
	const unchanged = ^uintptr(0)
	if err := unix.Setgroups(u.groups); err != nil {
		return err
	}
	if _, _, errno := unix.RawSyscall(unix.SYS_SETRESGID, uintptr(u.GID), unchanged, unchanged); errno != 0 {
		return errno
	}
	if _, _, errno := unix.RawSyscall(unix.SYS_SETRESUID, uintptr(u.UID), unchanged, unchanged); errno != 0 {
		return errno
	}
	return nil
}
