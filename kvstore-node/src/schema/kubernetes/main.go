// Writes the schema with which PaxosKV decodes Kubernetes objects. Schema.java describes the format.
//
// The schema comes from the Go types of Kubernetes, because their .proto files do not say which fields are
// inlined or omitted in JSON. To update it, run in this directory:
//
//	go get k8s.io/client-go@VERSION k8s.io/apiextensions-apiserver@VERSION k8s.io/kube-aggregator@VERSION
//	go mod tidy
//	go run . ../../main/resources/dev/paxoskv/node/data/kubernetes/schema.gz
package main

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"fmt"
	"log"
	"maps"
	"os"
	"path"
	"reflect"
	"runtime/debug"
	"slices"
	"strings"

	extensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	extensionsv1beta1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1beta1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/kubernetes/scheme"
	registrationv1 "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1"
	registrationv1beta1 "k8s.io/kube-aggregator/pkg/apis/apiregistration/v1beta1"
)

type timestamp struct {
	Seconds *int64 `protobuf:"varint,1"`
	Nanos   int32  `protobuf:"varint,2"`
}

type duration struct {
	Nanos int64 `protobuf:"varint,1"`
}

type text struct {
	Value string `protobuf:"bytes,1"`
}

type document struct {
	Raw []byte `protobuf:"bytes,1"`
}

type items struct {
	Value []string `protobuf:"bytes,1"`
}

// A form says how a type with its own MarshalJSON appears in JSON. JsonForm.java implements each.
type form struct {
	name string
	// The message in protobuf, if the tags of the type do not describe it.
	message any
}

var forms = map[string]form{
	"Time":                         {"TIME", timestamp{}},
	"MicroTime":                    {"MICRO_TIME", timestamp{}},
	"Duration":                     {"DURATION", duration{}},
	"Quantity":                     {"VALUE", text{}},
	"FieldsV1":                     {"DOCUMENT", document{}},
	"RawExtension":                 {"DOCUMENT", document{}},
	"JSON":                         {"DOCUMENT", document{}},
	"IntOrString":                  {"INT_OR_STRING", nil},
	"JSONSchemaPropsOrArray":       {"SCHEMA_OR_OTHER", nil},
	"JSONSchemaPropsOrBool":        {"SCHEMA_OR_OTHER", nil},
	"JSONSchemaPropsOrStringArray": {"SCHEMA_OR_OTHER", nil},
}

// The lines of each message type, by its name.
var types = map[string]string{}

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: go run . FILE")
	}
	builder := runtime.NewSchemeBuilder(
		extensionsv1.AddToScheme, extensionsv1beta1.AddToScheme,
		registrationv1.AddToScheme, registrationv1beta1.AddToScheme)
	check(builder.AddToScheme(scheme.Scheme))

	var kinds []string
	for kind, t := range scheme.Scheme.AllKnownTypes() {
		// Lists and options have no ObjectMeta, and are never stored.
		if _, stored := t.FieldByName("ObjectMeta"); stored {
			kinds = append(kinds, fmt.Sprintf("kind %s %s %s\n", kind.GroupVersion(), kind.Kind, typeName(t)))
		}
	}
	lines := append(modules(), slices.Sorted(slices.Values(kinds))...)
	for _, name := range slices.Sorted(maps.Keys(types)) {
		lines = append(lines, types[name])
	}

	var file bytes.Buffer
	zip, err := gzip.NewWriterLevel(&file, gzip.BestCompression)
	check(err)
	_, err = zip.Write([]byte(strings.Join(lines, "")))
	check(err)
	check(zip.Close())
	check(os.WriteFile(os.Args[1], file.Bytes(), 0o644))
}

func modules() (lines []string) {
	build, _ := debug.ReadBuildInfo()
	for _, module := range build.Deps {
		if strings.HasPrefix(module.Path, "k8s.io/api") || module.Path == "k8s.io/kube-aggregator" {
			lines = append(lines, fmt.Sprintf("module %s %s\n", module.Path, module.Version))
		}
	}
	return lines
}

// typeName returns the name of a scalar or message type, and adds a message to types.
func typeName(t reflect.Type) string {
	switch {
	case hasMethod(t, "Marshal") || t.Kind() == reflect.Struct:
		return addMessage(t)
	case isBytes(t):
		return "bytes"
	case t.Kind() == reflect.String:
		return "string"
	case t.Kind() == reflect.Bool:
		return "bool"
	case t.Kind() == reflect.Int32 || t.Kind() == reflect.Int64:
		return "int"
	case t.Kind() == reflect.Float64:
		return "double"
	}
	log.Fatalf("the type %v is not supported", t)
	return ""
}

func addMessage(t reflect.Type) string {
	name := path.Base(path.Dir(t.PkgPath())) + "/" + path.Base(t.PkgPath()) + "." + t.Name()
	if _, seen := types[name]; seen {
		return name
	}
	types[name] = "" // A type can contain itself.
	form := formOf(t)
	if form.message != nil {
		t = reflect.TypeOf(form.message)
	}
	lines := fmt.Sprintf("type %s %s\n", name, form.name)
	for field := range t.Fields() {
		// The envelope has the TypeMeta.
		if field.Type != reflect.TypeFor[metav1.TypeMeta]() {
			lines += fieldLine(t, field)
		}
	}
	types[name] = lines
	return name
}

func formOf(t reflect.Type) form {
	if t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.String {
		return form{"VALUE", items{}}
	}
	if !reflect.PointerTo(t).Implements(reflect.TypeFor[json.Marshaler]()) {
		return form{"OBJECT", nil}
	}
	known, found := forms[t.Name()]
	if !found {
		log.Fatalf("%v has its own MarshalJSON: add it to forms, and to JsonForm.java", t)
	}
	return known
}

func fieldLine(owner reflect.Type, field reflect.StructField) string {
	protobuf := strings.Split(field.Tag.Get("protobuf"), ",")
	options := strings.Split(field.Tag.Get("json"), ",")
	name := options[0]
	if len(protobuf) < 2 || name == "-" {
		log.Fatalf("%v.%s is not both in protobuf and in JSON", owner, field.Name)
	}
	shape, t := "VALUE", field.Type
	switch {
	case field.Anonymous && name == "":
		shape = "INLINE"
	case t.Kind() == reflect.Pointer:
		shape, t = "POINTER", t.Elem()
	case t.Kind() == reflect.Map && t.Key().Kind() == reflect.String:
		shape, t = "MAP", t.Elem()
	case t.Kind() == reflect.Slice && !isBytes(t) && !hasMethod(t, "Marshal"):
		shape, t = "LIST", t.Elem()
	}
	if name == "" {
		name = field.Name
	}
	// In Go, omitempty has no effect on a struct.
	empty := "keep"
	if slices.Contains(options[1:], "omitzero") || slices.Contains(options[1:], "omitempty") && field.Type.Kind() != reflect.Struct {
		empty = "omit"
	}
	return fmt.Sprintf("field %s %s %s %s %s\n", protobuf[1], name, shape, typeName(t), empty)
}

func isBytes(t reflect.Type) bool {
	return t.Kind() == reflect.Slice && t.Elem().Kind() == reflect.Uint8
}

func hasMethod(t reflect.Type, name string) bool {
	_, found := reflect.PointerTo(t).MethodByName(name)
	return found
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
