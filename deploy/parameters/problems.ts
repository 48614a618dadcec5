import { DeploymentError } from "../deploymentError";

/**
 * Reports a problem with the setting `key`. The message is printed after "KEY: ". The function may return, so a caller
 * must be able to continue with its other checks. Pass `throwInvalid` to stop at the first problem instead.
 *
 * @param dependsOn Settings from which the problem may merely follow. It is dropped if one of them already has a
 * problem.
 */
export type Report = (key: string, message: string, dependsOn?: readonly string[]) => void;

/** Collects the problems with a deployment's settings, so that the user can fix them all before the next run. */
export class Problems {
  private readonly found: { readonly key: string; readonly message: string }[] = [];
  private readonly faulty = new Set<string>();
  private readonly withoutValue = new Set<string>();

  /** Returns the file and the line that a setting's value comes from, if it comes from a file. */
  placeOf: (key: string) => string | undefined = () => undefined;

  /** Reports a missing or malformed value. Later checks see only a placeholder, so their verdicts on it are dropped. */
  readonly unreadable: Report = (key, message, dependsOn) => {
    this.add(key, message, dependsOn);
    this.withoutValue.add(key);
  };

  /** Reports a value that breaks a rule. One value can break several. */
  readonly invalid: Report = (key, message, dependsOn) => {
    if (!this.withoutValue.has(key)) this.add(key, message, dependsOn);
  };

  /** The settings that have a problem, in the order in which they were first reported. */
  get keys(): readonly string[] {
    return [...new Set(this.found.map(({ key }) => key))];
  }

  /** One line of the form `KEY: message` for each problem. The lines of one setting are adjacent. */
  get lines(): readonly string[] {
    const sorted = this.keys.flatMap((wanted) => this.found.filter(({ key }) => key === wanted));
    return sorted.map(({ key, message }) => `${key}: ${this.withPlace(key, message)}`);
  }

  /** Throws a `DeploymentError` that lists all problems, if there are any. Its `key` is that of the first one. */
  throwIfAny(): void {
    const [first] = this.found;
    if (first === undefined) return;
    throw new DeploymentError([this.withPlace(first.key, first.message), ...this.lines.slice(1)].join("\n"), {
      key: first.key,
    });
  }

  private withPlace(key: string, message: string): string {
    const place = this.placeOf(key);
    return place === undefined ? message : `${message} (${place})`;
  }

  private add(key: string, message: string, dependsOn: readonly string[] = []): void {
    const isRepeated = this.found.some((each) => each.key === key && each.message === message);
    const isConsequence = dependsOn.some((other) => this.faulty.has(other));
    if (!isRepeated && !isConsequence) this.found.push({ key, message });
    this.faulty.add(key);
  }
}
