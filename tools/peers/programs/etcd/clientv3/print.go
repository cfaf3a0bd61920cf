package main

import (
	"fmt"
	"hash/crc32"
	"regexp"
	"sort"
	"strconv"
	"strings"

	"google.golang.org/protobuf/reflect/protoreflect"
)

// Numbers that count from the beginning of a scenario.
var revisions = map[string]bool{
	"revision": true, "create_revision": true, "mod_revision": true, "compact_revision": true, "hash_revision": true, "rev": true,
}

// What every cluster has its own of: only whether it is there is compared.
var own = map[string]bool{
	"cluster_id": true, "member_id": true, "raft_term": true, "raftTerm": true, "raftIndex": true, "raftAppliedIndex": true,
	"dbSize": true, "dbSizeInUse": true, "leader": true, "hash": true, "blob": true, "remaining_bytes": true, "token": true,
}

// The members' own ports: those that a request names are above them.
var ownPort = regexp.MustCompile(`(127\.0\.0\.1):(?:[12]\d|3[0-2])\d{3}\b`)

// Lists whose order is chance, or that of ids: etcd keeps them in maps, and sorts leases by a time that only the leader knows.
var unordered = map[string]bool{"leases": true, "members": true, "keys": true, "alarms": true, "errors": true}

// A lease with time left, but not all of it: how much depends on how busy the machine is.
func isRunning(message protoreflect.Message) bool {
	left, granted := numberAt(message, "TTL"), numberAt(message, "grantedTTL")
	return left >= 0 && left < granted && granted-left <= 20
}

func numberAt(message protoreflect.Message, name protoreflect.Name) int64 {
	description := message.Descriptor().Fields().ByName(name)
	if description == nil || description.Kind() != protoreflect.Int64Kind {
		return 0
	}
	return message.Get(description).Int()
}

// One message on one line, fields in the order of their numbers.
func (s *script) print(message protoreflect.Message) string {
	parts := []string{}
	fields := message.Descriptor().Fields()
	order := make([]protoreflect.FieldDescriptor, fields.Len())
	for place := range order {
		order[place] = fields.Get(place)
	}
	sort.Slice(order, func(a, b int) bool { return order[a].Number() < order[b].Number() })
	for _, field := range order {
		if !message.Has(field) {
			continue
		}
		name, value := string(field.Name()), message.Get(field)
		if field.IsList() {
			items := []string{}
			for place := range value.List().Len() {
				// Leases of other scenarios come and go.
				if name == "leases" && !s.granted[valueAt(value.List().Get(place).Message(), "ID")] {
					continue
				}
				items = append(items, s.printValue(name, field, value.List().Get(place)))
			}
			if unordered[name] {
				sort.Strings(items)
			}
			parts = append(parts, fmt.Sprintf("%s:[%s]", name, strings.Join(items, " ")))
			continue
		}
		if name == "TTL" && isRunning(message) {
			parts = append(parts, name+":running")
			continue
		}
		parts = append(parts, name+":"+s.printValue(name, field, value))
	}
	return "{" + strings.Join(parts, " ") + "}"
}

func (s *script) printValue(name string, field protoreflect.FieldDescriptor, value protoreflect.Value) string {
	if own[name] && field.Kind() != protoreflect.MessageKind {
		return "*"
	}
	switch field.Kind() {
	case protoreflect.MessageKind:
		return s.print(value.Message())
	case protoreflect.EnumKind:
		if known := field.Enum().Values().ByNumber(value.Enum()); known != nil {
			return string(known.Name())
		}
		return strconv.Itoa(int(value.Enum()))
	case protoreflect.BytesKind:
		return s.recall(strconv.Quote(shorten(string(value.Bytes()))))
	case protoreflect.StringKind:
		return s.recall(strconv.Quote(ownPort.ReplaceAllString(value.String(), "$1:PORT")))
	case protoreflect.Int64Kind:
		if revisions[name] && value.Int() > 0 {
			return fmt.Sprintf("rev%+d", value.Int()-s.base)
		}
	}
	text := value.String()
	if name == "ID" || name == "lease" || name == "memberID" {
		for _, known := range s.sortedNames() {
			if s.names[known] == text {
				return "$" + known
			}
		}
		if len(text) > 10 {
			return "*"
		}
	}
	return text
}

// Keys of locks and elections end in the id of a lease.
func (s *script) recall(text string) string {
	for _, name := range s.sortedNames() {
		value := s.names[name]
		if value == "" {
			continue
		}
		if id, err := strconv.ParseInt(value, 10, 64); err == nil && id > 1_000_000 {
			text = strings.ReplaceAll(text, fmt.Sprintf("%x", id), "$"+name)
		} else if len(value) > 12 {
			text = strings.ReplaceAll(text, value, "$"+name)
		}
	}
	return text
}

func shorten(text string) string {
	if len(text) > 200 {
		return fmt.Sprintf("%d bytes with the sum %08x", len(text), crc32.ChecksumIEEE([]byte(text)))
	}
	return text
}

// `members[0].ID`, `ID`, `leader.key`
func valueAt(message protoreflect.Message, path string) string {
	first, rest, more := strings.Cut(path, ".")
	name, index, isList := strings.Cut(strings.TrimSuffix(first, "]"), "[")
	field := message.Descriptor().Fields().ByName(protoreflect.Name(name))
	if field == nil {
		return ""
	}
	value := message.Get(field)
	if isList {
		place, _ := strconv.Atoi(index)
		if place >= value.List().Len() {
			return ""
		}
		value = value.List().Get(place)
	}
	if more {
		return valueAt(value.Message(), rest)
	}
	if field.Kind() == protoreflect.BytesKind {
		return string(value.Bytes())
	}
	return value.String()
}
