import { mock } from "node:test";

export interface CapturedOutput {
  readonly stdout: string;
  readonly stderr: string;
  /** What the action threw, if it failed. */
  readonly error: unknown;
}

/** Runs `action`, and returns what it wrote to each stream instead of showing it. */
export async function capturedOutput(action: () => Promise<unknown>): Promise<CapturedOutput> {
  const written = { stdout: "", stderr: "" };
  const mocks = (["stdout", "stderr"] as const).map((name) =>
    mock.method(process[name], "write", (text: string, done?: unknown): boolean => {
      written[name] += text;
      if (typeof done === "function") done();
      return true;
    }),
  );
  try {
    await action();
    return { ...written, error: undefined };
  } catch (error) {
    return { ...written, error };
  } finally {
    for (const each of mocks) each.mock.restore();
  }
}
