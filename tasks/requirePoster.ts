import { posterCodeProblem } from "../protocol/layer2/posterCode";
import { withExplainedErrors, type Session } from "./session";
import { TaskError } from "./taskError";

/** Throws a `TaskError` if the account has code, because the rollup would reject its batches. */
export async function requirePoster(session: Session, account: string): Promise<void> {
  const code = await withExplainedErrors(session, () => session.provider.getCode(account));
  const problem = posterCodeProblem(account, code);
  if (problem !== undefined) throw new TaskError(problem);
}
