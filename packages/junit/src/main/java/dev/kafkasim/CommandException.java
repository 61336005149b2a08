package dev.kafkasim;

/** The server has refused a command, or the command has failed. The message is the body of the response. */
public final class CommandException extends RuntimeException {
    private static final long serialVersionUID = 1;

    CommandException(String message) {
        super(message);
    }
}
