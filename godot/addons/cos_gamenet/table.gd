## A seat at a table of COS GameNet, through `cos-gamenet bridge`. Add it as a node, and call [method open].
## The bridge has the key; it signs only moves that the game's rules allow.
extends Node

## The table has changed, or the engine has connected to a running one. States may be skipped.
signal changed
signal opened
signal closed
signal _responded(response: Dictionary)

## From 0.
var seat := -1
var seats := 0
var state := PackedByteArray()
## The secrets of this seat's last move that had some. The bridge keeps them, also if the engine is killed.
var note := PackedByteArray()
## Each seat's share of the pot in basis points; empty before the end.
var shares: Array = []
## False while a move is on its way, and after the end.
var can_play := false

var _socket := WebSocketPeer.new()
var _was := WebSocketPeer.STATE_CLOSED
var _last_id := 0


## Connects to the URL that the bridge prints.
func open(url: String) -> Error:
	_was = WebSocketPeer.STATE_CONNECTING
	return _socket.connect_to_url(url)


## Waits for a table until the game has begun. The keys of [param terms] are optional: stake (wei, as a text), seats,
## moveSeconds, room. Returns "", or the reason why not.
func find_match(settings := {}) -> String:
	return (await _ask("findMatch", settings)).get("error", "")


## Makes a move. [param secrets] becomes [member note] before it is signed; [param reveals] marks the opening of a
## commitment. Returns "", or the reason why not: "MALFORMED" for a move of more than 255 bytes.
func play(move: PackedByteArray, secrets := PackedByteArray(), reveals := false) -> String:
	var request := {"move": _hex(move), "reveals": reveals}
	if not secrets.is_empty():
		request["note"] = _hex(secrets)
	return (await _ask("play", request)).get("error", "")


func resign() -> String:
	return (await _ask("resign", {})).get("error", "")


## Returns the Keccak-256 of at most 2 kB, which Godot cannot compute; empty on a failure.
func keccak(data: PackedByteArray) -> PackedByteArray:
	return _bytes((await _ask("hash", {"data": _hex(data)})).get("hash"))


func _process(_delta: float) -> void:
	_socket.poll()
	var now := _socket.get_ready_state()
	if now != _was:
		_was = now
		if now == WebSocketPeer.STATE_OPEN:
			opened.emit()
		elif now == WebSocketPeer.STATE_CLOSED:
			_responded.emit({"error": "CLOSED"})
			closed.emit()
	while _socket.get_available_packet_count() > 0:
		_take(JSON.parse_string(_socket.get_packet().get_string_from_utf8()))


func _take(message: Dictionary) -> void:
	if message.type == "response":
		_responded.emit(message)
		return
	seat = int(message.seat)
	seats = int(message.seats)
	state = _bytes(message.state)
	note = _bytes(message.note)
	shares = [] if message.shares == null else message.shares
	can_play = message.canPlay
	changed.emit()


func _ask(type: String, fields: Dictionary) -> Dictionary:
	_last_id += 1
	var request := fields.duplicate()
	request.merge({"type": type, "id": _last_id}, true)
	if _socket.send_text(JSON.stringify(request)) != OK:
		return {"error": "CLOSED"}
	var response: Dictionary = await _responded
	while int(response.get("id", request.id)) != request.id:
		response = await _responded
	if response.get("error") != "RATE_LIMITED":
		return response
	await get_tree().create_timer(0.25).timeout
	return await _ask(type, fields)


func _hex(bytes: PackedByteArray) -> String:
	return "0x" + bytes.hex_encode()


func _bytes(hex: Variant) -> PackedByteArray:
	return PackedByteArray() if hex == null or hex == "0x" else hex.substr(2).hex_decode()
