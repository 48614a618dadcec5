import ts from "typescript";
import { CONTRACT_ERRORS } from "../../../protocol/allContractErrors";
import { REMEDIES } from "../../../relayer/layer2/sequencer/rejections";
import { SDK_ERRORS } from "../../../sdk/errors";
import type { DeclaredName } from "../publicName";
import { SERVER_SOURCES, type Sources } from "../sources";
import { mentions } from "../userDocuments";

const CODE = /^[A-Z][A-Z\d_]+$/;
/** Matches the names of the parameters and properties that take an error's code. */
const RECEIVER = /^(code|error|reason)$/;

const namesOf = (table: object): readonly DeclaredName[] => Object.keys(table).map((text) => ({ text }));

/** Returns true if a string is only compared with, or is a type. Such a use raises no error. */
function isOnlyRead({ parent }: ts.Node): boolean {
  const isComparison = ts.isBinaryExpression(parent) && /^[!=]==$/.test(parent.operatorToken.getText());
  return isComparison || ts.isCaseClause(parent) || ts.isLiteralTypeNode(parent);
}

/** Returns true if a string is returned, or is passed as an error's code. Signals and HTTP methods look like codes too. */
function isUsedAsCode(checker: ts.TypeChecker, node: ts.Node): boolean {
  const { parent } = node;
  if (ts.isConditionalExpression(parent)) return isUsedAsCode(checker, parent);
  if (ts.isPropertyAssignment(parent)) return RECEIVER.test(parent.name.getText());
  if (!ts.isCallOrNewExpression(parent)) return ts.isReturnStatement(parent);
  const index = parent.arguments?.findIndex((argument) => argument === node) ?? -1;
  return RECEIVER.test(checker.getResolvedSignature(parent)?.parameters[index]?.name ?? "");
}

/** Finds the codes that no table lists in the files whose paths match. */
function codesIn(sources: Sources, paths: RegExp): readonly DeclaredName[] {
  const strings = sources.collect(paths, (node) => (ts.isStringLiteral(node) ? [node] : []));
  const uses = strings.filter((node) => CODE.test(node.text) && !isOnlyRead(node));
  const isCode = (text: string): boolean => uses.some((use) => use.text === text && isUsedAsCode(sources.checker, use));
  return uses.map(({ text }) => ({ text, isShown: (documents) => mentions(text)(documents) && isCode(text) }));
}

/** Reads the codes of `SdkError`, and the other codes that the SDK throws or returns. */
export const sdkErrorNames = (sources: Sources): readonly DeclaredName[] => [
  ...namesOf(SDK_ERRORS),
  ...codesIn(sources, /^sdk\//),
];

/** Reads the codes of rejected transactions, and the other codes of the relayer and the services. */
export const serverErrorNames = (sources: Sources): readonly DeclaredName[] => [
  ...namesOf(REMEDIES),
  ...codesIn(sources, SERVER_SOURCES),
];

/** Reads the custom errors for which the product has an explanation. */
export const contractErrorNames = (): readonly DeclaredName[] => namesOf(CONTRACT_ERRORS);
