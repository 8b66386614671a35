package sandbox

// LandlockVersion returns the version of this kernel.
var LandlockVersion = landlockVersion

// Through returns the box with another isolation, so that tests can use each of them.
func (b *Box) Through(how Isolation, landlock int) *Box {
	return &Box{how: how, landlock: landlock, tools: b.tools, metrics: b.metrics}
}

// Using returns the box with another program in place of ffmpeg.
func (b *Box) Using(program string) *Box {
	return &Box{how: b.how, landlock: b.landlock, tools: map[Tool]string{FFmpeg: program}, metrics: b.metrics}
}
