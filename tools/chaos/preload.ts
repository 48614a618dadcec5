// Every thread of every relayer loads this file before it runs its own code.
import "../../test/support/layer2/threadFaults";
import "./priority";
import "./steppedClock";
