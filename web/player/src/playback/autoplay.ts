// Whether the video plays after each start: the viewer's last choice counts, and then the browser's autoplay rules.

export class Autoplay {
  /** Whether the video is muted only because the browser refused to play it with sound. */
  silenced = false;
  private wanted = true;
  private begun = false; // play() was called for the current source
  private refused = false; // with sound, and nothing has played since
  private mayMute = false;
  private mutedUntilPicture = false;

  constructor(private readonly video: HTMLVideoElement) {
    // Loading another source pauses the element without an event, so these are choices of the viewer or the device.
    video.addEventListener('play', () => {
      this.wanted = true;
      this.refused = false;
    });
    video.addEventListener('pause', () => this.notePause());
    video.addEventListener('volumechange', () => {
      if (!video.muted) this.silenced = this.mutedUntilPicture = false;
    });
    video.addEventListener('resize', () => {
      if (this.mutedUntilPicture && video.videoWidth > 0) video.muted = false;
    });
  }

  /** Says whether the next start plays. */
  want(playing: boolean): void {
    this.wanted = playing;
    this.begun = false;
  }

  /** Call it before the source is removed, which discards a pause event that is still queued. */
  stop(): void {
    if (this.begun) this.notePause();
    this.begun = false;
  }

  /** Plays a source that was just attached, unless the viewer has paused. */
  async resume(): Promise<void> {
    if (!this.wanted || (await this.isAllowed())) return;
    this.wanted = false;
    this.refused = true;
    await this.playMuted();
  }

  /** Prefers a start without sound to none. A film waits for a press instead, because its viewer misses nothing. */
  allowMuted(): void {
    this.mayMute = true;
    if (!this.refused) return;
    this.wanted = true;
    void this.resume();
  }

  /**
   * Mutes an element that has failed for lack of an audio device, and reports whether it did. Firefox needs the device
   * only while there is no picture and the sound is on.
   */
  muteIfNoDevice(): boolean {
    const { video } = this;
    if (video.muted || !video.error?.message.includes('OnMediaSinkAudioError')) return false;
    this.silenced = this.mutedUntilPicture = true;
    video.muted = true;
    return true;
  }

  private notePause(): void {
    // Chromium also pauses at an error.
    if (this.video.paused && !this.video.error) this.wanted = false;
  }

  private async playMuted(): Promise<void> {
    const { video } = this;
    if (!this.mayMute || video.muted) return;
    this.refused = false;
    this.wanted = true;
    this.silenced = true;
    video.muted = true;
    if (await this.isAllowed()) return;
    // An iPhone in Low Power Mode refuses this too. The press on Play then brings the sound as well.
    this.wanted = false;
    video.muted = false;
  }

  /** Calls play(). Other failures than a refusal mean that the source was replaced, or are reported as errors. */
  private async isAllowed(): Promise<boolean> {
    this.begun = true;
    try {
      await this.video.play();
    } catch (e) {
      return (e as DOMException).name !== 'NotAllowedError';
    }
    return true;
  }
}
