import type { ComponentChildren } from "preact";
import { ServerError } from "../../../../../sdk/site/server";
import { useAction } from "../../../chain/useAction";
import { t } from "../../../ui/language";
import { UserFacingError } from "../../../ui/userFacingError";
import { save } from "../../attachments/saveFile";

interface FileLinkProps {
  readonly href: string;
  /** The name under which the file is saved. */
  readonly name: string;
  readonly children: ComponentChildren;
}

/**
 * A link that downloads an upload. The page fetches the file, because a browser drops the name of a download from the
 * files origin, and a site without that origin refuses links.
 */
export function FileLink({ href, name, children }: FileLinkProps) {
  const { isBusy, problem, run } = useAction();
  const fetchAndSave = async (): Promise<void> => {
    const response = await fetch(href);
    if (response.status === 404) {
      throw new UserFacingError(
        "FILE_MISSING",
        t("This site does not have the file. You can upload it again for free."),
      );
    }
    if (!response.ok) throw new ServerError(response.status === 410 ? "BLOCKED" : "FILES_UNAVAILABLE");
    save({ name, content: new Uint8Array(await response.arrayBuffer()) });
  };
  const onClick = (event: MouseEvent): void => {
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
