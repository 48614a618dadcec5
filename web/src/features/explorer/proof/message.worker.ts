import "./withoutEval";
import { proveMessage } from "./proveMessage";
import { serveProof } from "./proofWorker";

serveProof(proveMessage);
