package dev.paxoskv.client.internal.wire;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.paxoskv.client.model.Bytes;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The JSON fields of a record class, by the rules of {@link Wire}. */
public final class Layout {
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");

    private static final ClassValue<Layout> KNOWN = new ClassValue<>() {
        @Override
        protected Layout computeValue(Class<?> type) {
            return new Layout(type);
        }
    };

    private final List<Field> fields;
    private final Constructor<?> constructor;
    private final boolean texts;

    /**
     * A component of the record.
     *
     * @param base64Name null unless it has {@code Bytes}
     * @param type that of the elements, if it is a list
     */
    public record Field(
            String name,
            @Nullable String base64Name,
            Class<?> type,
            boolean list,
            boolean nullable,
            boolean unwrapped,
            JsonFormat.Shape shape,
            boolean writesNull,
            Method accessor) {

        public @Nullable Object valueIn(Object record) {
            try {
                return accessor.invoke(record);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private Layout(Class<?> type) {
        RecordComponent[] components = type.getRecordComponents();
        Class<?>[] types = new Class<?>[components.length];
        List<Field> all = new ArrayList<>();
        for (int i = 0; i < components.length; i++) {
            types[i] = components[i].getType();
            all.add(fieldOf(components[i]));
        }
        fields = List.copyOf(all);
        texts = type.isAnnotationPresent(Texts.class);
        try {
            constructor = type.getDeclaredConstructor(types);
        } catch (NoSuchMethodException e) {
            throw new IllegalStateException(e);
        }
        constructor.setAccessible(true);
    }

    /** Fails without JSpecify. Java then hides its annotations, which tell the optional fields from the others. */
    public static void requireAnnotations() {
        try {
            var _ = Nullable.class.getName();
        } catch (NoClassDefFoundError missing) {
            throw new IllegalStateException(
                    "the PaxosKV client needs org.jspecify:jspecify at run time; add its jar to the class path",
                    missing);
        }
    }

    private static Field fieldOf(RecordComponent component) {
        Method accessor = component.getAccessor();
        accessor.setAccessible(true);
        JsonFormat format = accessor.getAnnotation(JsonFormat.class);
        String name = CAPITAL.matcher(component.getName()).replaceAll("_$0").toLowerCase(Locale.ROOT);
        Class<?> type = component.getGenericType() instanceof ParameterizedType list
                ? (Class<?>) list.getActualTypeArguments()[0]
                : component.getType();
        return new Field(
                name,
                type == Bytes.class ? name + Wire.BASE64 : null,
                type,
                component.getType() == List.class,
                component.getAnnotatedType().isAnnotationPresent(Nullable.class),
                accessor.isAnnotationPresent(JsonUnwrapped.class),
                format == null ? JsonFormat.Shape.ANY : format.shape(),
                accessor.isAnnotationPresent(JsonInclude.class),
                accessor);
    }

    public static Layout of(Class<?> record) {
        return KNOWN.get(record);
    }

    public List<Field> fields() {
        return fields;
    }

    /** Whether the record is marked as {@link Texts}. */
    public boolean isTexts() {
        return texts;
    }

    /** Whether a JSON field belongs to this record. */
    boolean accepts(String name) {
        for (Field field : fields) {
            if (field.unwrapped()
                    ? of(field.type()).accepts(name)
                    : name.equals(field.name()) || name.equals(field.base64Name())) {
                return true;
            }
        }
        return false;
    }

    /** Returns the names that an error suggests. */
    List<String> names() {
        List<String> names = new ArrayList<>();
        fields.forEach(
                field -> names.addAll(field.unwrapped() ? of(field.type()).names() : List.of(field.name())));
        return names;
    }

    /** Returns a record with a value for each field. */
    public Object create(List<@Nullable Object> values) {
        try {
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
