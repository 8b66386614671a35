// Replaces hls.js' demuxers for MPEG-TS, AAC, MP3 and AC-3 (vite.config.ts), because all videos
// are CMAF. hls.js reports such files as unsupported.
export class Unsupported {
  static probe(): boolean {
    return false;
  }
}

export { Unsupported as default, Unsupported as AC3Demuxer };
