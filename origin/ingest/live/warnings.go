package live

import (
	"math"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/segmenter"
)

const (
	longKeyInterval = 4100 * time.Millisecond
	// maxSkew is how far a stream may be from real time without a warning.
	maxSkew = 10 * time.Second
	// noticeable is how far picture and sound may be apart without a warning.
	noticeable = 100 * time.Millisecond
)

func encoderInfo(f encoder.Format) *model.EncoderInfo {
	return &model.EncoderInfo{Codecs: f.Codecs(), Width: f.Picture.Width, Height: f.Picture.Height}
}

func (p *packer) countPictures(piece segmenter.Piece) {
	for _, f := range piece.Pictures {
		if !f.Filler {
			p.frames++
		}
	}
}

// measure describes the source's segment that ends with a piece, and updates the warnings.
func (p *packer) measure(last segmenter.Piece) {
	seconds := p.source.segment.Duration.Seconds()
	info := encoderInfo(p.sent)
	info.Bitrate = int(float64(8*len(p.source.plain)) / seconds)
	info.FrameRate = math.Round(10*float64(p.frames)/seconds) / 10
	info.KeyFrameSeconds = tenths(p.cutter.KeyInterval).Seconds()
	p.declareFrameRate(p.frames, p.source.segment.Duration)
	p.frames = 0
	p.checkPicture()
	p.checkTracks(last.End)
	p.checkFindings(p.conn.Findings())
	if !p.closing { // the last segment has waited for the end of the connection, which says nothing about its pace
		p.checkPace(last.End - p.start - time.Since(p.began))
	}
	p.show.mu.Lock()
	defer p.show.mu.Unlock()
	p.show.encoder = info
}

func (p *packer) checkPicture() {
	warnIf, stats := p.show.warnIf, p.cutter.Stats
	warnIf(stats.KeyInterval > longKeyInterval, "keys",
		"key frames are %v s apart, so viewers start slowly and some lag far behind: set the interval to 2 s "+
			"(in OBS: Settings, Output, Advanced, Keyframe Interval)", tenths(stats.KeyInterval).Seconds())
	warnIf(stats.LongestFrame > hls.PartTarget, "frames",
		"the encoder has left out frames, so viewers may stall: lower its bit rate, or fix its frame rate")
	warnIf(p.sent.Picture.Unusual, "colours",
		"most phones cannot show this colour format: use NV12 in OBS, or -pix_fmt yuv420p in ffmpeg")
	warnIf(p.sent.Picture.Interlaced, "fields",
		"the picture is interlaced, so viewers see combing: set the encoder to progressive, or turn on deinterlacing")
}

// checkTracks warns of tracks that are missing, or out of step.
func (p *packer) checkTracks(now time.Duration) {
	warnIf, stats := p.show.warnIf, p.cutter.Stats
	noPicture, noSound := p.mender.PictureMissing(), now-p.lastSound
	warnIf(noPicture > segmenter.Patience, "no picture",
		"the encoder has sent no picture for %v: viewers hear the sound under a still or black one",
		noPicture.Round(time.Second))
	expectsSound := p.sent.HasSound() || p.conn.Announced().Sound.SampleRate > 0
	warnIf(expectsSound && noSound > segmenter.Patience, "no sound",
		"the encoder has sent no sound for %v: check its audio source", noSound.Round(time.Second))
	warnIf(stats.LateSound > 0, "late sound",
		"%v of sound arrived too long after the picture, and became silence: let the encoder send both within %v",
		stats.LateSound.Round(time.Millisecond), segmenter.Patience)
	warnIf(stats.SurplusSound > segmenter.MaxSurplus, "surplus sound",
		"%v of sound were dropped to keep it in sync with its timestamps: check the encoder's sample rate",
		tenths(stats.SurplusSound))
	warnIf(p.mender.LatePictures > noticeable, "late picture",
		"pictures arrived too long after their sound, and were up to %v out of sync: let the encoder send both within %v",
		tenths(p.mender.LatePictures), segmenter.Patience)
	warnIf(p.timeline.Skew().Abs() > noticeable, "skew",
		"the timestamps of picture and sound have moved %v apart, so they may be out of sync: restart the encoder",
		tenths(p.timeline.Skew().Abs()))
}

func (p *packer) checkFindings(found encoder.Findings) {
	warnIf := p.show.warnIf
	warnIf(found.DamagedFrames > 0, "damage",
		"the encoder has sent damaged frames, which were dropped (%d so far)", found.DamagedFrames)
	warnIf(found.IntraRefresh, "refresh", "the encoder uses intra refresh instead of key frames, so viewers who join "+
		"late get no picture: turn it off (in x264: intra-refresh=0)")
	warnIf(found.Captions, "captions", "the picture has embedded captions (CEA-608 or 708), which viewers do not get: "+
		"burn them in, or add a caption file after the show")
	warnIf(found.FurtherTracks, "further tracks",
		"the encoder sends more than one sound or picture track: viewers and the recording get only the first")
}

// checkPace warns while a stream is far ahead of real time, or far behind it. It may catch up after a stall.
func (p *packer) checkPace(ahead time.Duration) {
	p.show.warnIf(ahead > maxSkew, "fast", "the stream is faster than real time: give ffmpeg the option -re")
	p.show.warnIf(ahead < -maxSkew, "slow",
		"the stream is slower than real time, so viewers stall: lower the bit rate or the resolution")
}

func tenths(d time.Duration) time.Duration { return d.Round(100 * time.Millisecond) }
