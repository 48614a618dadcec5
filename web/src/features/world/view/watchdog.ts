/** A frame that takes longer than this counts as slow. */
const SLOW_MS = 500;

/**
 * Detects two consecutive slow frames. Models that are within all limits can still overload the GPU, by stacking many
 * triangles in front of the camera.
 */
export class Watchdog {
  private drawnAt: number | undefined;
  private slow = 0;

  /** Records that a frame was rendered at the time `now`, in milliseconds. */
  recordFrame(now: number): void {
    this.drawnAt = now;
  }

  /**
   * Discards the last frame's timing. A hidden tab receives no animation frames, so the gap would otherwise count as a
   * slow frame.
   */
  reset(): void {
    this.drawnAt = undefined;
    this.slow = 0;
  }

  /** Call this at the start of each animation frame. Returns true if the last two rendered frames were both slow. */
  detectOverload(now: number): boolean {
    if (this.drawnAt === undefined) return false;
    this.slow = now - this.drawnAt > SLOW_MS ? this.slow + 1 : 0;
    this.drawnAt = undefined;
    if (this.slow < 2) return false;
    this.slow = 0;
    return true;
  }
}
