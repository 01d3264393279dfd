package dev.paxoskv.node.server.api.rest.openapi;

import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jboss.resteasy.reactive.ResponseStatus;
import org.jboss.resteasy.reactive.RestQuery;

/** A method of a resource of Quarkus REST. It has several routes if its path lists alternatives. */
public record ResourceMethod(List<String> routes, Method method) {
    private static final Pattern ALTERNATIVES = Pattern.compile("\\{\\w+:([\\w|]+)}");

    /** Returns none if the class is no resource. */
    public static Stream<ResourceMethod> allOf(Class<?> type) {
        Path parent = type.getAnnotation(Path.class);
        return parent == null
                ? Stream.of()
                : Stream.of(type.getMethods())
                        .flatMap(method -> Stream.of(method.getAnnotations())
                                .map(annotation -> annotation.annotationType().getAnnotation(HttpMethod.class))
                                .filter(Objects::nonNull)
                                .map(verb -> of(verb.value() + " " + parent.value(), method)));
    }

    private static ResourceMethod of(String start, Method method) {
        Path own = method.getAnnotation(Path.class);
        String route = start + (own == null ? "" : own.value());
        Matcher choice = ALTERNATIVES.matcher(route);
        List<String> routes = choice.find()
                ? Stream.of(choice.group(1).split("\\|", -1))
                        .map(choice::replaceFirst)
                        .toList()
                : List.of(route);
        return new ResourceMethod(routes, method);
    }

    public Set<String> queryParameters() {
        Set<String> names = new TreeSet<>();
        for (Parameter parameter : method.getParameters()) {
            RestQuery query = parameter.getAnnotation(RestQuery.class);
            QueryParam standard = parameter.getAnnotation(QueryParam.class);
            if (query != null) {
                names.add(query.value().isEmpty() ? parameter.getName() : query.value());
            } else if (standard != null) {
                names.add(standard.value());
            }
        }
        return names;
    }

    /** The record of the request's body. */
    public Optional<Class<?>> body() {
        return Stream.of(method.getParameterTypes()).filter(Class::isRecord).findFirst();
    }

    /** The record of the answer; empty if the method writes its answer itself. */
    public Optional<Class<?>> answer() {
        Type type = method.getGenericReturnType();
        while (type instanceof ParameterizedType wrapper) {
            type = wrapper.getActualTypeArguments()[0];
        }
        return type instanceof Class<?> answer && answer.isRecord() ? Optional.of(answer) : Optional.empty();
    }

    /** The status of success; empty if the method selects it while it runs. */
    public Optional<String> status() {
        Type type = method.getGenericReturnType();
        if (type instanceof ParameterizedType later && CompletionStage.class.isAssignableFrom(method.getReturnType())) {
            type = later.getActualTypeArguments()[0];
        }
        ResponseStatus declared = method.getAnnotation(ResponseStatus.class);
        if (declared != null) {
            return Optional.of(Integer.toString(declared.value()));
        }
        return type instanceof Class<?> plain && (plain.isRecord() || plain.isArray())
                ? Optional.of("200")
                : Optional.empty();
    }
}
