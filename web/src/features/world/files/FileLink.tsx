import type { ComponentChildren } from "preact";
import { ServerError } from "../../../../../sdk/site/server";
import { requireNetwork } from "../../../chain/networkState";
import { useAction } from "../../../chain/useAction";
import { save } from "../../attachments/saveFile";

interface FileLinkProps {
  readonly href: string;
  /** The name under which the file is saved. */
  readonly name: string;
  readonly children: ComponentChildren;
}

/** A link that downloads an upload. A site without a files origin refuses links, so the page then fetches the file. */
export function FileLink({ href, name, children }: FileLinkProps) {
  const { isBusy, problem, run } = useAction();
  const fetchAndSave = async (): Promise<void> => {
    const response = await fetch(href);
    if (!response.ok) throw new ServerError(response.status === 410 ? "BLOCKED" : "FILES_UNAVAILABLE");
    save({ name, content: new Uint8Array(await response.arrayBuffer()) });
  };
  const onClick = (event: MouseEvent): void => {
    if (requireNetwork().filesOrigin !== undefined) return;
    event.preventDefault();
    run(fetchAndSave);
  };
  return (
    <>
      <a href={href} download={name} aria-busy={isBusy} onClick={onClick}>
        {children}
      </a>
      {problem && (
        <span class="problem" role="alert">
          {problem}
        </span>
      )}
    </>
  );
}
