/** A frame that takes longer is slow. */
const SLOW_MS = 500;

/** Notices two slow frames in a row: triangles within all limits can still be stacked in front of the camera. */
export class Watchdog {
  private drawnAt: number | undefined;
  private slow = 0;

  /** Notes that a frame is drawn now, in milliseconds. */
  drew(now: number): void {
    this.drawnAt = now;
  }

  /** Forgets the last frame: a hidden tab gets no next one. */
  reset(): void {
    [this.drawnAt, this.slow] = [undefined, 0];
  }

  /** Notes that the browser is ready for a frame. True if the last two that were drawn were slow. */
  barks(now: number): boolean {
    if (this.drawnAt === undefined) return false;
    this.slow = now - this.drawnAt > SLOW_MS ? this.slow + 1 : 0;
    this.drawnAt = undefined;
    if (this.slow < 2) return false;
    this.slow = 0;
    return true;
  }
}
