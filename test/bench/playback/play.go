package main

import (
	"context"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// play compares stalls and bit rates. Both pages play at the same time, each on its own connection.
func (b *bench) play(ctx context.Context) error {
	w := table(b.length.String()+" of playback", "stalled, s", "nginx", "Mbit/s", "nginx", "ratio", "seconds by height")
	defer w.Flush()

	return b.withBoth(ctx, func(ours, peer *device) error {
		for _, line := range b.chosen(connections...) {
			var we, they watched
			var both errgroup.Group
			for d, result := range map[*device]*watched{ours: &we, peer: &they} {
				d.LastMile(line)
				both.Go(func() (err error) {
					if *result, err = d.openAndWatch(b.length); err != nil {
						return err
					}
					return d.leave()
				})
			}
			if err := both.Wait(); err != nil {
				return err
			}

			ratio := b.bitRate(we) / b.bitRate(they)
			fmt.Fprintf(w, "%s\t%.1f\t%.1f\t%.2f\t%.2f\t%.2f\t%.3v\n", line.Name, we.Stalled, they.Stalled, b.bitRate(we), b.bitRate(they), ratio, we.Seconds)
			b.aim(we.Stalled <= they.Stalled, "%s: stalled for %.1f s, nginx for %.1f", line.Name, we.Stalled, they.Stalled)
			b.aim(ratio >= 0.9, "%s: %.2f of nginx's bit rate, want 0.9", line.Name, ratio)
		}
		return nil
	})
}

// bitRate returns the mean of what was played, in Mbit/s.
func (b *bench) bitRate(w watched) float64 {
	var mbit, played float64
	for height, seconds := range w.Seconds {
		mbit += seconds * b.mbits[height]
		played += seconds
	}
	return mbit / played
}

// skip goes 20 s ahead five times, and watches for 3 s in between.
func (b *bench) skip(ctx context.Context) error {
	w := table("five skips on cable", "a picture after, ms", "height before", "after each")
	defer w.Flush()

	return b.withBoth(ctx, func(ours, peer *device) error {
		for name, d := range map[string]*device{"watch page": ours, "nginx": peer} {
			d.LastMile(netlab.Cable)
			before, err := d.openAndWatch(5 * time.Second)
			if err != nil {
				return err
			}

			var times, heights []int
			for range 5 {
				p, err := d.skip(20 * time.Second)
				if err != nil {
					return err
				}
				if _, err := d.watch(3 * time.Second); err != nil {
					return err
				}

				times = append(times, int(p.MS))
				heights = append(heights, p.Height)
				if d == ours {
					b.aim(p.MS <= 1000 && p.Height >= before.Height, "a skip from %dp shows %dp after %.0f ms", before.Height, p.Height, p.MS)
				}
			}

			fmt.Fprintf(w, "%s\t%d\t%d\t%d\n", name, times, before.Height, heights)
			if err := d.leave(); err != nil {
				return err
			}
		}
		return nil
	})
}

// tunnel drops all packets for 20 s, after a minute on a mobile connection.
func (b *bench) tunnel(ctx context.Context) error {
	d, err := b.ours(ctx)
	if err != nil {
		return err
	}
	defer d.Close()

	w := table("20 s without packets", "stalled, s", "longest buffer, s", "height before", "seconds by height since")
	defer w.Flush()
	measure := func(name string, meetsAim func(before, since watched) bool) error {
		before, since, err := d.driveThroughTunnel()
		if err != nil {
			return err
		}

		fmt.Fprintf(w, "%s\t%.1f\t%.1f\t%d\t%.3v\n", name, since.Stalled, before.Buffer, before.Height, since.Seconds)
		b.aim(meetsAim(before, since), "a %s film buffers %.1f s, and stalls for %.1f s", name, before.Buffer, since.Stalled)
		return d.leave()
	}

	if err := measure("gated", func(before, since watched) bool { return max(before.Buffer, since.Buffer) <= 30 }); err != nil {
		return err
	}
	return b.whilePublic(ctx, func(viewer.Session) error {
		return measure("public", func(_, since watched) bool { return since.Stalled == 0 })
	})
}

func (d *device) driveThroughTunnel() (before, since watched, err error) {
	const inside, after = 20 * time.Second, 30 * time.Second
	d.LastMile(netlab.Mobile)
	if before, err = d.openAndWatch(time.Minute); err != nil {
		return before, since, err
	}

	d.LastMile(netlab.Profile{Loss: 1})
	exit := time.AfterFunc(inside, func() { d.LastMile(netlab.Mobile) })
	defer exit.Stop()
	since, err = d.watch(inside + after)
	return before, since, err
}
