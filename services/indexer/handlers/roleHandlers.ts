import type { CouncilAccessManagerAbi } from "../../../protocol/abi/councilAccessManager";
import type { Role } from "../entities";
import type { Handlers, Occurrence } from "./handler";

const BUILT_IN: Readonly<Record<string, string>> = { 0: "ADMIN", [`${2n ** 64n - 1n}`]: "PUBLIC" };
/** Maximum length of a scheduled call's stored calldata, in hex characters. */
const CALL_DIGITS = 2_050;

function change({ changes, chainId, text }: Occurrence<"roleId">, part: (role: Role) => Partial<Role>): void {
  const id = text("roleId");
  changes.update("role", `${chainId}:${id}`, (role = { name: BUILT_IN[id] ?? `role ${id}`, members: [] }) => ({
    ...role,
    ...part(role),
  }));
}

const others = ({ members }: Role, { text }: Occurrence<"account">) =>
  members.filter(({ account }) => account !== text("account"));

const unschedule = ({ changes, chainId, text }: Occurrence<"operationId">): void =>
  changes.set("scheduled", `${chainId}:${text("operationId")}`, undefined);

export const ROLE_HANDLERS: Handlers<CouncilAccessManagerAbi> = {
  RoleLabel: (event) => change(event, () => ({ name: event.text("label") })),
  RoleGranted(event) {
    const member = {
      account: event.text("account"),
      delaySeconds: event.number("delay"),
      since: event.number("since"),
    };
    change(event, (role) => ({ members: [...others(role, event), member] }));
  },
  RoleRevoked: (event) => change(event, (role) => ({ members: others(role, event) })),
  TargetFunctionRoleUpdated(event) {
    const { changes, chainId, text } = event;
    change(event, () => ({}));
    changes.set("permission", `${chainId}:${text("target")}:${text("selector")}`, text("roleId"));
  },
  OperationScheduled({ changes, chainId, key, text, number }) {
    const call = { key, caller: text("caller"), target: text("target"), data: text("data").slice(0, CALL_DIGITS) };
    changes.set("scheduled", `${chainId}:${text("operationId")}`, { ...call, from: number("schedule") });
  },
  OperationExecuted: unschedule,
  OperationCanceled: unschedule,
  AllOperationsCanceled: ({ changes, chainId, key, text }) =>
    changes.set("cancelledAll", `${chainId}:${text("caller")}`, key),
};
